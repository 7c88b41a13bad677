#include "try/sources/kafka/compression.hpp"

#define ZLIB_CONST
#include <lz4frame.h>
#include <snappy-c.h>
#include <zlib.h>
#include <zstd.h>

#include <array>
#include <memory>

#include "try/core/limits.hpp"
#include "try/sources/kafka/kafka_wire.hpp"

namespace ackboard::trial::kafka {
namespace {

void check_inflated_size(std::size_t size) {
  check_limit("a decompressed Kafka record batch", size, limits::kMessage);
}

struct Progress {
  std::size_t read = 0, written = 0;
  bool has_ended = false;  // a frame is complete
};

// Calls step(input, output, capacity) until the input is used up at the end of a frame.
template <class Step>
std::string inflate_in_steps(std::string_view bytes, Step step) {
  constexpr std::size_t kBlock = 1 << 16;
  std::string result, block(kBlock, '\0');
  for (;;) {
    const Progress progress = step(bytes, block.data(), block.size());
    bytes.remove_prefix(progress.read);
    check_inflated_size(result.size() + progress.written);
    result.append(block, 0, progress.written);
    if (progress.has_ended && bytes.empty()) return result;
    if (progress.read == 0 && progress.written == 0) throw Malformed();
  }
}

std::string from_gzip(std::string_view bytes) {
  constexpr int kGzipHeader = 16;
  z_stream stream{};
  if (inflateInit2(&stream, MAX_WBITS + kGzipHeader) != Z_OK) throw std::bad_alloc();
  const std::unique_ptr<z_stream, decltype(&inflateEnd)> owner(&stream, inflateEnd);
  return inflate_in_steps(bytes, [&](std::string_view input, char* output, std::size_t capacity) {
    stream.next_in = reinterpret_cast<const Bytef*>(input.data());
    stream.avail_in = static_cast<uInt>(input.size());
    stream.next_out = reinterpret_cast<Bytef*>(output);
    stream.avail_out = static_cast<uInt>(capacity);
    const int status = inflate(&stream, Z_NO_FLUSH);
    if (status != Z_OK && status != Z_STREAM_END) throw Malformed();
    if (status == Z_STREAM_END) inflateReset(&stream);
    return Progress{input.size() - stream.avail_in, capacity - stream.avail_out, status == Z_STREAM_END};
  });
}

void append_snappy_block(std::string_view block, std::string& result) {
  const std::size_t start = result.size();
  std::size_t size = 0;
  if (snappy_uncompressed_length(block.data(), block.size(), &size) != SNAPPY_OK) throw Malformed();
  check_inflated_size(start + size);
  result.resize(start + size);
  if (snappy_uncompress(block.data(), block.size(), result.data() + start, &size) != SNAPPY_OK)
    throw Malformed();
}

// Java's client sends blocks in the framing of snappy-java. Others send one plain block.
std::string from_snappy(std::string_view bytes) {
  constexpr std::string_view kJavaMagic{"\x82SNAPPY\0", 8};
  std::string result;
  if (!bytes.starts_with(kJavaMagic)) {
    append_snappy_block(bytes, result);
    return result;
  }
  decode("magic:8 version:4 compatible:4", 0, bytes);
  while (!bytes.empty()) append_snappy_block(text_at(decode("block:b", 0, bytes), "block"), result);
  return result;
}

std::string from_lz4(std::string_view bytes) {
  LZ4F_dctx* context = nullptr;
  if (LZ4F_isError(LZ4F_createDecompressionContext(&context, LZ4F_VERSION)) != 0) throw std::bad_alloc();
  const std::unique_ptr<LZ4F_dctx, decltype(&LZ4F_freeDecompressionContext)> owner(
      context, LZ4F_freeDecompressionContext);
  return inflate_in_steps(bytes, [&](std::string_view input, char* output, std::size_t capacity) {
    std::size_t read = input.size();
    const std::size_t wanted = LZ4F_decompress(context, output, &capacity, input.data(), &read, nullptr);
    if (LZ4F_isError(wanted) != 0) throw Malformed();
    return Progress{read, capacity, wanted == 0};
  });
}

std::string from_zstd(std::string_view bytes) {
  const std::unique_ptr<ZSTD_DCtx, decltype(&ZSTD_freeDCtx)> context(ZSTD_createDCtx(), ZSTD_freeDCtx);
  if (!context) throw std::bad_alloc();
  return inflate_in_steps(bytes, [&](std::string_view input, void* output, std::size_t capacity) {
    ZSTD_inBuffer from{input.data(), input.size(), 0};
    ZSTD_outBuffer to{output, capacity, 0};
    const std::size_t wanted = ZSTD_decompressStream(context.get(), &to, &from);
    if (ZSTD_isError(wanted) != 0) throw Malformed();
    return Progress{from.pos, to.pos, wanted == 0};
  });
}

}  // namespace

std::string decompressed(std::string_view bytes, std::int64_t codec) {
  constexpr std::array kCodecs{from_gzip, from_snappy, from_lz4, from_zstd};
  if (codec == 0) return std::string(bytes);
  if (codec < 0 || codec > std::ssize(kCodecs)) throw Malformed();
  return kCodecs.at(static_cast<std::size_t>(codec - 1))(bytes);
}

}  // namespace ackboard::trial::kafka
