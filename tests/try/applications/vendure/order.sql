insert into "order" select copy.* from "order" seed,
  jsonb_populate_record(seed, '{"id": {number}, "code": "{id}", "state": "ArrangingPayment", "customerId": 1}') copy where seed.id = 1;
insert into order_line select copy.* from order_line seed,
  jsonb_populate_record(seed, '{"id": {number}, "orderId": {number}}') copy where seed.id = 1;
insert into order_channels_channel values ({number}, 1);
