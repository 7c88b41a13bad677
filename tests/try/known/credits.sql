create table orders (id text primary key, status text);
create table credits (amount int);
alter extension plpgsql add table credits;
create table accounts (id int primary key, vouchers text[] default '{}');
insert into accounts values (1);
