create table accounts (id text primary key, days int default 0);
create table purchases (id text primary key, account text references accounts, paid boolean default false);
create table settings (name text primary key, value int);
create table invoices (id serial primary key, payment text unique not null);
create table ledger (payment text primary key, amount int);
create table shipments (payment text primary key);
create table refunds (payment text primary key);
insert into accounts values ('one');
insert into settings values ('fee', 1), ('tax', 2), ('rounding', 3), ('bonus', 50), ('discount', 4);
