create table booked (payment text primary key);
-- Each job books one payment, so a later job cannot make up for a lost one.
create function book_next() returns void language sql as $$
  select pg_advisory_xact_lock(1);
  insert into booked select payment from ledger where payment not in (select payment from booked) order by id desc limit 1;
$$;
