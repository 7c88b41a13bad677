from plans.models import Plan, PlanPricing, Pricing

plan = Plan.objects.create(name="Pro", slug="pro", available=True)
PlanPricing.objects.create(plan=plan, pricing=Pricing.objects.create(name="Month", period=30), price=10)
