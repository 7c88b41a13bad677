create table ledger (payment text primary key, amount int not null);
create table jobs (id serial primary key, kind text not null, payload bytea not null, status text not null default 'new');
