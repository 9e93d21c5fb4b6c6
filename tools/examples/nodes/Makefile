# `make` builds NAME.so of each NAME.cpp, which runs inside the simulator. `make NAME` builds it as a program.
CXXFLAGS = -std=c++20 -O1 -g1 -Wall -D_GLIBCXX_ASSERTIONS -I.

all: $(patsubst %.cpp,%.so,$(wildcard *.cpp))

%.so: %.cpp
	$(CXX) $(CXXFLAGS) -shared -fPIC -fvisibility=hidden $< -o $@
