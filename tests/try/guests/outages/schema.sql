create table inbox (payment text primary key);
create table ledger (payment text, amount int);
create table jobs (id serial primary key, payment text, status text default 'new', attempts int default 0,
                   due timestamptz default now());
