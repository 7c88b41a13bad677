"""A correct daily job: each loan gets one fee on each day in Berlin. Its tables have no primary key."""
import os

import pymysql

env = os.environ
database = pymysql.connect(host=env["MYSQL_HOST"], port=int(env["MYSQL_PORT"]), user=env["MYSQL_USER"],
                           password=env["MYSQL_PASSWORD"], database=env["MYSQL_DATABASE"])
TODAY = "date(convert_tz(utc_timestamp(), 'UTC', 'Europe/Berlin'))"
cursor = database.cursor()
cursor.execute(f"select id, customer from invoices where is_loan and billed_on < {TODAY} for update")
for number, customer in cursor.fetchall():
    cursor.execute(f"insert into invoices (customer, total, billed_on) values (%s, 500, {TODAY})", [customer])
    cursor.execute(f"update invoices set billed_on = {TODAY} where id = %s", [number])
database.commit()
