name: Ackboard
description: Simulates message-delivery designs and fails on duplicate charges, lost writes, or missed time and cost goals
branding: {icon: repeat, color: blue}
inputs:
  files:
    description: Scenario files or folders, one per line
    default: scenarios
  options:
    description: Extra arguments for `ackboard run`, one per line (an option and its value go on separate lines)
    default: ""
runs:
  using: node24
  main: package/action.cjs
