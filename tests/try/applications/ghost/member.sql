insert into members (id, uuid, transient_id, email, created_at) values ('{objectid}', '{uuid}', '{uuid}', '{id}@example.com', now());
insert into members_stripe_customers (id, member_id, customer_id, created_at) values ('{objectid}', '{objectid}', 'cus_{id}', now());
insert ignore into settings (id, `group`, `key`, value, type, created_at) values
  ('000000000000000000000001', 'members', 'stripe_secret_key', 'sk_test_ackboard', 'string', now()),
  ('000000000000000000000002', 'members', 'stripe_publishable_key', 'pk_test_ackboard', 'string', now());
