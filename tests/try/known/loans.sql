create table loans (id text, is_charged boolean default false);
create table fees (loan text, cents int);
