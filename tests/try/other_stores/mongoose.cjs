// Consumers on Mongoose: node mongoose.cjs DESIGN
const mongoose = require("mongoose");

const Payment = mongoose.model("Payment", new mongoose.Schema({ intent: { type: String, unique: true } }, { timestamps: true }));
const Credit = mongoose.model("Credit", new mongoose.Schema({ intent: String, amount: "Decimal128" }, { timestamps: true }));

const designs = {
  correct: ({ id, amount }) => mongoose.connection.transaction(async (session) => {
    if (await Payment.exists({ intent: id }).session(session)) return;
    await new Payment({ intent: id }).save({ session });
    await new Credit({ intent: id, amount }).save({ session });
  }),
  async checksFirst({ id, amount }) {
    if (await Credit.findOne({ intent: id })) return;
    await Credit.create({ intent: id, amount });
  },
};

mongoose.connect(process.env.MONGODB_URI, { heartbeatFrequencyMS: 500 })
  .then(() => Promise.all([Payment.init(), Credit.init()]))
  .then(() => require("./endpoint.cjs")(designs[process.argv[2]]));
