from .wire import parse_json


def main():
    with open("handler.json", "rb") as file:
        handler = parse_json(file.read())
    __import__("from_" + handler["source"], globals(), level=1).serve(handler)
