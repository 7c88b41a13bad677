"""random_changes.py SEED REVERSED_PLACE...: changes the files of its working folder at random.

It also creates entries in $HOME and in the first place, a temporary folder. Near its end it changes all places, which
have the same files as the working folder. It gets their real paths backwards, so that nothing translates them.
It adds a byte to $SIGNALS/changes for each change that succeeds.
"""
import contextlib
import mmap
import os
import random
import shutil
import sys
from pathlib import Path

chance, places = random.Random(int(sys.argv[1])), [each[::-1] for each in sys.argv[2:]]
log = os.open(os.path.join(os.environ["SIGNALS"], "changes"), os.O_WRONLY | os.O_CREAT | os.O_APPEND)


def old(start):
    names = sorted(os.path.join(folder, name) for folder, folders, files in os.walk(".") for name in folders + files)
    return os.path.join(start, chance.choice(names or ["missing"]))


def new(start):
    return os.path.join(os.path.dirname(old(start)), f"new{chance.randrange(20)}")


def write(path, mode):
    with open(path, mode) as file:
        file.write(chance.randbytes(10))


def write_to_memory(path):
    with open(path, "r+b") as file, mmap.mmap(file.fileno(), 0) as memory:
        memory[0] ^= 1


def change_open_file(path):
    descriptor = os.open(path, os.O_RDONLY)
    os.fchmod(descriptor, 0o750)
    os.utime(descriptor, (1, 1))
    write(f"/proc/self/fd/{descriptor}", "ab")


def remove_by_folder(path):
    os.unlink(os.path.basename(path), dir_fd=os.open(os.path.dirname(path), os.O_RDONLY))


def write_through(make_link, start):
    name = new(".")
    make_link(old(start), name)
    write(name, "ab")


def create_in(folder):
    name, other = (os.path.join(folder, f"own{chance.randrange(8)}") for _ in range(2))
    chance.choice([lambda: write(name, "ab"), lambda: os.makedirs(name + "/inner", 0o500), lambda: os.remove(name),
                   lambda: os.symlink(places[-1], name + "-link"), lambda: os.replace(name, other),
                   lambda: shutil.move(old("."), name)])()


CHANGES = [
    lambda at: write(chance.choice([old, new])(at), chance.choice(["wb", "ab", "r+b"])),
    lambda at: write_to_memory(old(at)), lambda at: change_open_file(old(at)), lambda at: remove_by_folder(old(at)),
    lambda at: os.truncate(old(at), 3), lambda at: os.chmod(old(at), 0o700), lambda at: os.utime(old(at), (1, 1)),
    lambda at: os.rename(old(at), new(chance.choice([at, "."]))), lambda at: os.replace(old("."), old(at)),
    lambda at: os.mkdir(new(at)), lambda at: os.rmdir(old(at)),
    lambda at: chance.random() < 0.1 and shutil.rmtree(old(at)),
    lambda at: write_through(os.link, at), lambda at: write_through(os.symlink, at),
    lambda at: os.setxattr(old(at), "user.mark", b"1"), lambda at: Path(new(at)).touch()]

for step in range(600):
    with contextlib.suppress(OSError, ValueError):
        if step % 5 == 0:
            create_in(chance.choice([places[0], os.environ["HOME"]]))
        else:
            chance.choice(CHANGES)(chance.choice(places) if step > 300 and chance.random() < 0.5 else ".")
        os.write(log, b".")
