create table ledger (id serial primary key, payment text unique not null, amount int not null);
