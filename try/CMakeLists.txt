# g++ 12 miscompiles some coroutines, so the packages keep the optimization level that the tests run with.
ackboard_library(try LINK ackboard_io OpenSSL::SSL OpenSSL::Crypto Boost::headers SQLite::SQLite3
                 OPTIMIZE $<$<CONFIG:Release>:-Og>)
ackboard_embed(ackboard_try own_worker_files model/steps_worker.py)
ackboard_embed(ackboard_try source_files sources/*/*.py sources/*/*.cjs)
ackboard_embed(ackboard_try provider_files services/provider/stripe_objects.json
               services/provider/redirect/stripe_to_mock.cjs services/provider/redirect/sitecustomize.py)

# In a unity build, g++ warns that the lambdas in a coroutine's frame have no linkage.
target_compile_options(ackboard_try PRIVATE $<$<CXX_COMPILER_ID:GNU>:-Wno-subobject-linkage>)
