create table payments (id text primary key, amount int not null);
create table credits (payment text, amount int not null);
create table wallets (id int primary key, balance int not null);
insert into wallets values (1, 0);
create function add_credit(cents int) returns void language sql as 'update wallets set balance = balance + cents';
create function pay(payment text, cents int) returns void language plpgsql as $$
begin
  insert into payments values (payment, cents) on conflict do nothing;
  if found then perform add_credit(cents); end if;
end $$;
