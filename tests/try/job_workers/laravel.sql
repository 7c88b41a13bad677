create table applied (payment varchar(64) primary key);
create table ledger (id serial primary key, payment varchar(64) not null, amount int not null);
create table orders (id serial primary key, payment varchar(64) not null unique);

-- The tables of Laravel's own migrations.
create table jobs (id serial primary key, queue varchar(255) not null, payload longtext not null,
                   attempts tinyint unsigned not null, reserved_at int unsigned, available_at int unsigned not null,
                   created_at int unsigned not null, index (queue));
create table failed_jobs (id serial primary key, uuid varchar(255) not null unique, connection text not null,
                          queue text not null, payload longtext not null, exception longtext not null,
                          failed_at timestamp not null default current_timestamp);
