# `make help` prints the comments that begin with ##. deploy/guide/development/testing.md has the details.

# Windows may have no uname.
SYSTEM := $(if $(filter Windows_NT,$(OS)),Windows,$(shell uname -s))
ifneq ($(SYSTEM),Linux)
$(error SERASI builds only on Linux, so use WSL 2 on Windows or a Linux virtual machine on macOS)
endif

GO      ?= go
VERSION ?= $(shell sh deploy/version.sh)
MADE    := $(shell sh deploy/made.sh)
LDFLAGS := -s -w -X main.version=$(VERSION) -X main.committed=$(MADE)
PROGRAM := bin/serasi
DEMO    ?= demo-data
PREFIX  ?= /usr/local

# Go compiles a package anew for each set of flags, so the program, the tests and the tools all get the same.
# The commands and the tests of whole nodes only call the node's code, so inlining them would cost compile time and gain nothing.
BUILDFLAGS         := -trimpath -gcflags=all=-dwarf=false "-gcflags=serasi/cmd/...=-dwarf=false -l" "-gcflags=serasi/node/tests/...=-dwarf=false -l"
export GOFLAGS     := $(filter-out $(BUILDFLAGS),$(shell $(GO) env GOFLAGS)) $(BUILDFLAGS)
export CGO_ENABLED := 0
export GO
# The linter's cache holds paths, so a cache that two clones share reports the other clone's files.
export GOLANGCI_LINT_CACHE := $(CURDIR)/bin/lint-cache
# The compiler is quicker with fewer garbage collections.
QUICK_GO := GOGC=400 $(GO)
# The property tests have a fixed seed. RAPID_SEED=0 draws a new one each time.
export RAPID_SEED ?= 1

# Each tool is built once, as bin/NAME-VERSION.
golangci-lint := github.com/golangci/golangci-lint/v2/cmd/golangci-lint@v2.16.0
gotestsum     := gotest.tools/gotestsum@v1.13.0
govulncheck   := golang.org/x/vuln/cmd/govulncheck@v1.11.0
nfpm          := github.com/goreleaser/nfpm/v2/cmd/nfpm@v2.49.1
tool           = bin/$(subst @,-,$(notdir $($1)))
LINTER        := $(call tool,golangci-lint)
GOTESTSUM     := $(call tool,gotestsum)
GOVULNCHECK   := $(call tool,govulncheck)
NFPM          := $(call tool,nfpm)

SUITES := test gate proof histories axe parts screenshots golden
.PHONY: $(SUITES) demo help build install check times lint generate fresh vuln fuzz mutants bench bench-peers dist release clean linter nfpm

## demo: run five balai with invented people on this machine, until Ctrl-C
# A real node speaks Indonesian unless it is told otherwise. The demo's visitor may come from anywhere.
DEMO_LANG = $(if $(filter id%,$(firstword $(SERASI_LANG) $(LC_ALL) $(LC_MESSAGES) $(LANG))),id,en)
demo: export BUILD_LANG = $(DEMO_LANG)
demo: build
	$(PROGRAM) demo --lang $(DEMO_LANG) --year --dir $(DEMO)

help:
	@awk -F ': ' '/^## / { printf "make %-12s %s\n", substr($$1, 4), $$2 }' Makefile

## build: build bin/serasi
build:
	@GOGC=400 .ci/build ./cmd/serasi -ldflags '$(LDFLAGS)' -o $(PROGRAM)

## install: copy the program to PREFIX/bin
install: build
	install -D -m 0755 $(PROGRAM) $(DESTDIR)$(PREFIX)/bin/serasi

## check: lint and test what has changed since the last push, or since the commit SINCE
SINCE ?= $(shell git merge-base HEAD '@{upstream}' 2>/dev/null || echo HEAD)
check: $(LINTER)
	@LINTER=$(LINTER) .ci/check $(SINCE)

## test: run all tests but the long ones
## gate: run all tests that CI requires; its parts are gate-packages, gate-programs, gate-guide, gate-races and gate-sweeps
## proof: run every test with all its cases, which takes hours; its parts begin with prove-
## histories: run random histories of five nodes for the time HISTORY
## axe: check the accessibility of every page in each language, theme and width
## parts: show every component of the pages in bin/parts/index.html
## screenshots: take the pictures of the README and the handbook; needs fonts-roboto-unhinted
## golden: save the data folder of a release
RUN_SUITE = GOTESTSUM=$(GOTESTSUM) PROGRAM_PATH=$(abspath $(PROGRAM)) .ci/test $@
screenshots golden: build
$(SUITES): $(GOTESTSUM)
	@$(RUN_SUITE)
gate-%: $(GOTESTSUM)
	@$(RUN_SUITE)
prove-%: $(GOTESTSUM)
	@$(RUN_SUITE)

## times: print the processor time of each step and of the most expensive tests, from the last runs
times:
	@$(GO) run ./cmd/tools/testtimes print bin/results

## lint: run the linter, with stricter limits for new code
# Code is new if it is younger than the commit that gave node its twelve folders, because that commit moved nearly every file.
LINT_BASELINE = $(shell git log --reverse --format=%H -- node/domain | head -1)
lint: $(LINTER)
	GOGC=200 $(LINTER) run ./...
	GOGC=200 $(LINTER) run --config .ci/golangci-new.yml --new-from-rev $(LINT_BASELINE) ./...
	$(GO) run ./cmd/tools/firsterror

## generate: rewrite the generated code and pages
# Some generators are tests, for which go would vet every package again.
generate:
	GOFLAGS='$(GOFLAGS) -vet=off' $(QUICK_GO) generate $(GENERATEFLAGS) ./...

## fresh: fail if a generated file is out of date
fresh: generate
	git diff --exit-code -- '*.pb.go' '*_templ.go' '*_gen.go' node/web/static node/web/handbook 'node/*/README.md' deploy/guide

## vuln: look for known vulnerabilities; needs the network
vuln: $(GOVULNCHECK)
	$(GOVULNCHECK) ./...

## fuzz: run each fuzz target for FUZZTIME
FUZZTIME ?= 10s
fuzz:
	@.ci/fuzz $(FUZZTIME)

## mutants: disable each security check in turn, and list those that no test misses
GUARDED ?= ./node/platform/access ./node/cases/privacy ./node/domain/disclosure ./node/referrals/handoff/... ./node/cases/familytracing ./node/server/backup/peerbackup ./replication/ledger
mutants:
	@mkdir -p bin
	@$(GO) run ./cmd/tools/mutants $(MUTANTS) $(GUARDED) >bin/mutants.new; code=$$?; \
	mv bin/mutants.new bin/mutants.txt; grep -v '^caught' bin/mutants.txt; exit $$code

## bench: measure the headline figures of the performance page
bench: build
	$(PROGRAM) bench ledger
	$(PROGRAM) bench cases
	$(PROGRAM) bench search

## bench-peers: compare with etcd, PostgreSQL, restic and Syncthing; PEERS=-h lists the flags
bench-peers: build
	$(GO) build -o bin/sidebyside ./cmd/tools/sidebyside
	bin/sidebyside -serasi $(PROGRAM) $(PEERS)

## dist: build the packages for servers (ARCHES) and the officers' program (LAPTOPS) in bin/dist
ARCHES  ?= amd64 arm64
LAPTOPS ?= windows-amd64 darwin-arm64 darwin-amd64
dist: $(NFPM)
	@VERSION='$(VERSION)' MADE='$(MADE)' GO_LDFLAGS='$(LDFLAGS)' sh deploy/dist.sh $(NFPM) '$(ARCHES)' '$(LAPTOPS)'

## release: write the branch and the next tag for go get; MODULE=HOST/PATH is the repository's address, and TAG names another tag
release:
	@deploy/release.sh '$(MODULE)' '$(TAG)'

## clean: delete bin, with the tools and the linked test programs
clean:
	rm -rf bin

linter: $(LINTER)
nfpm: $(NFPM)
$(LINTER) $(GOTESTSUM) $(GOVULNCHECK) $(NFPM): name = $(firstword $(subst -v, ,$(@F)))
$(LINTER) $(GOTESTSUM) $(GOVULNCHECK) $(NFPM):
	@echo 'Building the tool $(name). This happens once.'
	@GOBIN=$(CURDIR)/bin $(QUICK_GO) install -ldflags=-s $($(name))
	@mv bin/$(name) $@

# Only downloads a tool, so that CI can tell a missing network from a failing build.
fetch-%:
	@[ -x $(call tool,$*) ] || .ci/fetch-go-tool $($*)
