# A SAM template for docs/import.md: a function charges the orders in a queue.
Transform: AWS::Serverless-2016-10-31

Parameters:
  VisibilitySeconds:
    Type: Number
    Default: 60

Resources:
  OrdersQueue:
    Type: AWS::SQS::Queue
    Properties:
      VisibilityTimeout: !Ref VisibilitySeconds
      RedrivePolicy:
        deadLetterTargetArn: !GetAtt FailedOrders.Arn
        maxReceiveCount: 5

  FailedOrders:
    Type: AWS::SQS::Queue

  ChargeOrder:
    Type: AWS::Serverless::Function
    Properties:
      Runtime: python3.13
      Handler: charge.handle
      CodeUri: charge/
      Events:
        Orders:
          Type: SQS
          Properties:
            Queue: !GetAtt OrdersQueue.Arn
