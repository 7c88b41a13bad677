// Lambda handlers for SQS. The first three are correct.
const orderOf = record => JSON.parse(record.body).order_id;

async function charge(record, key = orderOf(record)) {
  const response = await fetch(`${process.env.PAYMENTS_URL}/v1/charges`,
    {method: 'POST', headers: {'Idempotency-Key': key}, body: JSON.stringify({order: orderOf(record)})});
  await response.text();
  if (!response.ok) throw new Error(`status ${response.status}`);
}

function isReadable(record) {
  try {
    return orderOf(record) !== undefined;
  } catch {
    return false;
  }
}

const chargeAll = (records, keyOf = orderOf) => Promise.all(records.filter(isReadable).map(record => charge(record, keyOf(record))));

const untilFailure = identify => async ({Records}) => {
  for (const record of Records.filter(isReadable)) {
    try {
      await charge(record);
    } catch {
      return {batchItemFailures: [{itemIdentifier: identify(record)}]};
    }
  }
};

const seen = new Set();

module.exports = {
  parallel: ({Records}) => chargeAll(Records),
  callback: ({Records}, context, done) => void chargeAll(Records).then(() => done(), done),
  wrongIdentifier: untilFailure(orderOf),  // Lambda retries the whole batch
  dropsTheRest: untilFailure(record => record.messageId),
  reportsOnlyTheLast: async ({Records}) => {
    let batchItemFailures = [];
    for (const record of Records) await chargeAll([record]).catch(() => (batchItemFailures = [{itemIdentifier: record.messageId}]));
    return {batchItemFailures};
  },
  messageIdKey: ({Records}) => chargeAll(Records, record => record.messageId),
  requestIdKey: ({Records}, context) => chargeAll(Records, record => orderOf(record) + context.awsRequestId),
  remembers: ({Records}) => chargeAll(Records.filter(record => !seen.has(record.body) && seen.add(record.body))),
  forgetsAwait: async ({Records}) => void setTimeout(chargeAll, 50, Records),
  returnsNoPromise: ({Records}) => void setTimeout(chargeAll, 50, Records),  // correct up to Node 22
  api: {handler: ({Records}) => chargeAll(Records)},
  callsAws: () => fetch(process.env.AWS_ENDPOINT_URL),
};
