create table orders (id text primary key, state text not null);
