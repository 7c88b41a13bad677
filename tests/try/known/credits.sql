create table orders (id text primary key, status text);
create table credits (amount int);
alter extension plpgsql add table credits;
create table accounts (id int primary key, vouchers text[] default '{}');
insert into accounts values (1);
create extension hstore;
create type allowance as (credits int, unit text);
alter table accounts add credit interval default '6 months', add extras hstore default 'credits=>0',
  add "Plan" allowance default (0, 'call');
