class Flat:
    @classmethod
    def get_tax_rate(cls, *_arguments, **_options):
        return None, True
