create table jobs (id serial primary key, payment text, status text default 'new', started_at timestamp,
                   locked_until timestamp);
create table ledger (payment text primary key, amount int);
