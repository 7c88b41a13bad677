create table orders (id text primary key, status text default 'new', thanked boolean default false,
                     reminded boolean default false);
create table credits (payment text, amount int);
create table applied (payment text primary key);
create table ledger (id text, kind text, amount int, primary key (id, kind));
create table letters (id serial primary key, address text, sent boolean default false);
create table rates (bonus int);
insert into rates values (5);
