create table applied (payment text primary key);
create table ledger (id serial primary key, payment text not null, amount int not null);
