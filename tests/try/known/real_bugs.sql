create table seen (id text primary key, at timestamptz default now());
create table credits (id text);
create table accounts (id text primary key, cents bigint);
insert into accounts values ('shop', 0);
