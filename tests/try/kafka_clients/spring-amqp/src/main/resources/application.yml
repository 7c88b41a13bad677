# Nothing listens at these addresses. A trial must replace them, and keep the schema.
spring:
  datasource:
    url: jdbc:postgresql://127.0.0.1:21432/shop?currentSchema=billing&sslmode=require
    username: shop
  rabbitmq:
    addresses: 127.0.0.1:21672
    username: shop
    virtual-host: shop
  data.redis:
    port: 21379
    password: unused
    repositories.enabled: false
