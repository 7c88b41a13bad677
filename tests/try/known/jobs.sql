create table jobs (id serial, payment text unique, status text default 'pending');
create table ledger (payment text, amount int);
