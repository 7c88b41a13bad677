name: Ackboard
description: Simulates message-delivery designs and fails on duplicate charges, lost writes, or missed time and cost goals
branding: {icon: repeat, color: blue}
inputs:
  files:
    description: Scenario files or folders, one per line
    default: scenarios
  options:
    description: Extra arguments for `ackboard run` or `ackboard try`, one per line (an option and its value go on separate lines)
    default: ""
  search:
    description: By default, `ackboard search` follows `ackboard run` and injects faults at every point. Set this to false to test only the faults in the files.
    default: ""
  search-options:
    description: Extra arguments for `ackboard search`, in the same form as `options`
    default: ""
  search-baseline:
    description: A JSON report of an earlier search. The search then fails only on regressions, or if it does not finish.
    default: ""
  try:
    description: A settings file. The step then tests your real consumer with `ackboard try` instead of running scenarios. It needs a Linux runner (x86-64 or ARM64).
    default: ""
runs:
  using: node24
  main: package/action.cjs
