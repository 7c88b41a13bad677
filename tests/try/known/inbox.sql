create table inbox (event_id text primary key);
create table orders (id text primary key, status text not null);
create table ledger (order_id text, kind text, amount int);
create table stock (sku text primary key, units int);
insert into stock values ('mug', 100000);
