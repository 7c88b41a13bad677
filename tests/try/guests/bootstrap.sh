#!/bin/sh
# A custom Lambda runtime that charges each order without an idempotency key.
set -eu
api=http://$AWS_LAMBDA_RUNTIME_API/2018-06-01/runtime/invocation
while invocation=$(curl -fsi "$api/next"); do
  for order in $(echo "$invocation" | grep -o 'try-[0-9]*' | uniq); do
    curl -fs -d "order=$order" "$PAYMENTS_URL/v1/charges"
  done
  curl -fs -d null "$api/$(echo "$invocation" | sed -n 's/^Lambda-Runtime-Aws-Request-Id: \([-0-9a-f]*\).*/\1/p')/response"
done
