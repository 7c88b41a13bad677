create table booked (payment text primary key);
