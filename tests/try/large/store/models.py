from django.db import models


class Order(models.Model):
    id = models.TextField(primary_key=True)
    status = models.TextField(default="new")


class Credit(models.Model):
    order = models.TextField()
    amount = models.IntegerField()


class Shipment(models.Model):
    order = models.TextField(unique=True)
