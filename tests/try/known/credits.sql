create table orders (id text primary key, status text);
create table credits (amount int);
alter extension plpgsql add table credits;
