// A Lambda handler that does not await its charges. It is correct up to nodejs22.x.
async function charge(record) {
  let order;
  try {
    order = JSON.parse(record.body).order_id;
  } catch {
    return;
  }
  const response = await fetch(`${process.env.PAYMENTS_URL}/v1/charges`,
    {method: 'POST', headers: {'Idempotency-Key': order}, body: JSON.stringify({order, amount: 999})});
  await response.text();
  if (!response.ok) throw new Error(`status ${response.status}`);
}

exports.handler = event => { event.Records.forEach(charge); };
