insert into orders_order (id) values ({number});
insert into orders_transfer (id, order_id, amount_required, currency, status, backend, created_on, amount_locked, amount_paid, amount_refunded, external_id, description, fraud_status, fraud_message, provider_data)
values ('{uuid}', {number}, 10, 'PLN', 'prepared', 'paynow', now(), 0, 0, 0, '{id}', '', 'unknown', '', '{}');
