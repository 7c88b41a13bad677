create table invoices (n serial, id text primary key, due date default current_date, billed_on date);
create table ledger (n serial, invoice text, amount int, due date, booked_at timestamptz default now());
create table revenue (id int primary key, amount int);
insert into revenue values (1, 0);
