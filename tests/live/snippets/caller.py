# Follows a snippet that defines `cluster`: pushes 1, 2, 3... to the list KEY, and prints the result of each call.
import itertools
import os
import time

for number in itertools.count(1):
    try:
        cluster.rpush(os.environ["KEY"], number)
        print("ok", number, flush=True)
    except Exception as error:
        print(f"error {type(error).__name__}: {error}", flush=True)
    time.sleep(0.1)
