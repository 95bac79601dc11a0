# The two commands you need are `make demo` and `make test`.

GO          ?= go
LINT        := golangci-lint
LINT_VER    := v2.15.0
NFPM_VER    := v2.44.0
VERSION     ?= $(shell sh deploy/version.sh)
MADE        := $(shell sh deploy/made.sh)
LDFLAGS     := -s -w -X main.version=$(VERSION) -X main.committed=$(MADE)
DEMO        ?= demo-data
PROGRAM     := bin/serasi

# Go compiles a package anew for each set of flags. So the program, the tests, the tools
# and whatever a test builds all get the same. The linker would drop the DWARF anyway.
BUILDFLAGS  := -trimpath -gcflags=all=-dwarf=false
export GOFLAGS     := $(filter-out $(BUILDFLAGS),$(shell $(GO) env GOFLAGS)) $(BUILDFLAGS)
export CGO_ENABLED := 0
INSTALL     := GOGC=400 GOBIN=$(CURDIR)/bin $(GO) install -ldflags=-s

.PHONY: dist install release nfpm linter demo test check proof gate prove-year prove-races prove-deaths prove-histories prove-repairs prove-disks prove-losses prove-doors prove-guide prove-days prove-packages screenshots parts axe bench lint fuzz histories build golden generate fresh vuln clean

## demo: five balai on this machine, one with 600 invented people and a year of history; stays up until Ctrl-C
demo: build
	$(PROGRAM) demo --year --dir $(DEMO)

## test: all tests but the LONG ones, once. The line before the total says which missing tools caused a skip,
## such as Chromium (Debian: apt-get install chromium).
## The property tests have a fixed seed; RAPID_SEED=0 draws a new one each time.
export RAPID_SEED ?= 1
SUM     := gotestsum
SUM_VER := v1.13.0
SUMMED   = GOGC=400 bin/$(SUM)-$(SUM_VER) --format pkgname --hide-summary skipped --jsonfile bin/$@.json --packages
## A script logs its conditional skip even if it does not skip.
UNTRIED  = grep -hvF '] skip ' bin/$@*.json | grep -o 'not tried, for want of [^"\\]*' | sort -u
## A test that fails gets no second try. node/tests/browser starts a browser again that crashed, and says so.
CRASHES  = echo "tests that needed a new browser after a crash: $$(grep -c 'the browser crashed, and was started again' bin/$@.json)"
## To cache a result, go would log and examine each file that hundreds of nodes open.
## The time-out only ends a test that hangs: a busy machine can need several times the usual time.
TESTFLAGS := -vet=off -count=1 -timeout 60m
DOORS   := serasi/cmd/serasi serasi/node/tests/browser serasi/deploy
LEAKS   := serasi/node/tests/leaks
YEAR    := serasi/node/tests/simulatedyear
LIST_QUICK = $(GO) list ./... | grep -vxF $(addprefix -e ,serasi/node/tests/integration $(LEAKS) $(YEAR) $(DOORS))
QUICK    = $$($(LIST_QUICK))
## The nodes of the tests call fsync very often, so their folders are in memory if 4 GiB are free there.
## The crash tests of `make gate` use the disk.
IN_MEMORY = $(shell findmnt -bno AVAIL,OPTIONS /dev/shm 2>/dev/null | awk 'END { if ($$1 > 4 * 2^30 && $$2 ~ /^rw/ && $$2 !~ /noexec/) print "TMPDIR=/dev/shm" }')
## Go does not cache test programs, and linking them all takes two minutes of CPU. With -o it links only
## those that have changed. They take about 3 GB, which `make clean` frees. In one call no two packages
## may have the same name, so those below cmd/ run in the second.
KEEP_LINKED := -o bin/tests/
## These go through every page, every kind of entry or the whole source, or click through the work on many
## people or a long procedure. `make gate` runs them.
LONG_DOORS := TestEveryPage|TestNoPageOffersWhatMustBeRefused|TestGoInstallFromAnAddress
LONG_DOORS := $(LONG_DOORS)|TestABalaiMovesInWith600Clients|TestSixtyCasesAreSharedOutInEightClicks|TestAidToFortyPeopleTakesTwelveClicks
LONG_DOORS := $(LONG_DOORS)|TestAGroupOf15FromAnswerToArrivalInFewClicks|TestTheShiftOfAHouse|TestEveryActionOnASelection
LONG_DOORS := $(LONG_DOORS)|TestTenOrdinaryQuestionsTakeFewClicks|TestBothHeadsApproveAMerger|TestASupervisorEditsForms
LONG_DOORS := $(LONG_DOORS)|TestAWeekInTheVillages|TestThePilotPageFromFirstStepToLast
LONG_DOORS := $(LONG_DOORS)|TestTheStoriesOfTheDemo|TestTheMainPathsInOtherBrowsers
LONG_LEAKS := TestEveryPageAndLetterNamesItsBalai|TestACopyKeepsTheClassOfItsSource|TestACopyKeepsTheGroupOfItsSource|TestAMovedEntryKeepsItsOwner
LONG_LEAKS := $(LONG_LEAKS)|TestNoExtremeValueFailsInsideTheNode
LONG       := $(LONG_DOORS)|$(LONG_LEAKS)|TestWeeksOfOffices|TestTheDamageMatrix
## The quick packages run one by one beside the whole nodes, the longest first. The tests that start
## processes come afterwards, because they run on the wall clock.
test: bin/$(SUM)-$(SUM_VER)
	@$(IN_MEMORY) $(SUMMED) "serasi/node/tests/integration serasi/replication $(LEAKS) $(YEAR) $$($(LIST_QUICK) | grep -v /cmd/)" -- \
	  $(TESTFLAGS) $(KEEP_LINKED) -skip '^($(LONG))$$' -p 2 -parallel 8; rooms=$$?; mv bin/test.json bin/test-rooms.json; \
	$(IN_MEMORY) $(SUMMED) '$(DOORS) ./cmd/...' -- $(TESTFLAGS) $(KEEP_LINKED) -skip '^($(LONG))$$' -p 3; \
	awk -v code=$$((rooms + $$?)) -v long='$(LONG)' -f .ci/test-summary.awk bin/test-rooms.json bin/test.json

## check: for use after each change. It lints the new lines, and runs the architecture tests and the tests of the changed
## packages. SINCE is the commit to compare with; by default the last one that was pushed, or else the last commit.
SINCE ?= $(shell git merge-base HEAD '@{upstream}' 2>/dev/null || echo HEAD)
check: bin/$(LINT)-$(LINT_VER)
	@$(IN_MEMORY) LINTER=bin/$(LINT)-$(LINT_VER) LONG='$(LONG)' SLOW='serasi/node/tests/integration $(LEAKS) $(YEAR) $(DOORS)' .ci/check $(SINCE)

bin/$(SUM)-$(SUM_VER):
	mkdir -p bin
	$(INSTALL) gotest.tools/gotestsum@$(SUM_VER)
	mv bin/$(SUM) $@

## proof: every check, before a release; deploy/guide/development/testing.md describes the parts.
## PROOF=1 makes a test try all its cases instead of a sample.
proof: prove-year prove-races prove-deaths prove-histories prove-repairs prove-disks prove-losses prove-doors prove-days prove-packages
	$(SUMMED) serasi/node/internal/medicines -- $(TESTFLAGS) -run RandomTransfers -args -transfers 200
	PROOF=1 $(MAKE) prove-guide
	$(MAKE) fuzz FUZZTIME=500x

## gate: the required checks, which every change must pass after lint and test
## Only the previous release runs beside today's program here. prove-doors plays all of them.
GATE_DOORS := ^(TestAnEarlierLeaderStillReducesTheVoters|TestRouters.*)$$|^TestReleasesSideBySide$$/^previous$$|^TestScripts$$/^(rollout|restore-outage)$$
GATE_RACES := ./federation/... ./replication ./node/store ./node/courier ./node/handoff/...
## The tests in virtual time take the processor that those on the wall clock leave idle.
.PHONY: gate-wall-clock
gate: bin/$(SUM)-$(SUM_VER)
	@nice -n 19 $(MAKE) prove-deaths prove-histories SEEDS=980024787 >bin/gate-virtual.log 2>&1 & virtual=$$!; \
	$(MAKE) gate-wall-clock; wall=$$?; \
	wait $$virtual; code=$$?; cat bin/gate-virtual.log; exit $$((code ? code : wall))
	PROOF=1 CGO_ENABLED=1 $(SUMMED) '$(GATE_RACES)' -- -race $(TESTFLAGS) -p 2

gate-wall-clock: prove-guide
	$(IN_MEMORY) $(SUMMED) 'serasi/node/tests/browser serasi/deploy' -- $(TESTFLAGS) -run '^($(LONG_DOORS))$$'
	@PROOF=1 $(SUMMED) serasi/cmd/serasi -- $(TESTFLAGS) -run '$(GATE_DOORS)'; code=$$?; $(UNTRIED); exit $$code
	@PROOF=1 $(SUMMED) serasi/node/api -- $(TESTFLAGS) -run '^TestRedocly'; code=$$?; $(UNTRIED); exit $$code

SWEEPS := ^(TestWeeksOfOffices|TestTheDamageMatrix|TestWhatAnOrdinaryDayCostsAKeeper|TestCrashAtEachPoint|TestBadInputChangesNothing|TestNothingLeaks|TestIllnessSpreadsAtTheCountrysPace|TestDiskBackupAndClockAreKnownAtEveryOtherNode)$$
prove-year prove-races prove-deaths prove-histories prove-repairs prove-disks prove-losses prove-doors prove-days: bin/$(SUM)-$(SUM_VER)
## TestPromisedNamesStay only reads source, which takes minutes with the race detector.
prove-races: export PROOF = 1
prove-races:
	CGO_ENABLED=1 $(SUMMED) "$(QUICK)" -- -race $(TESTFLAGS) -p 3 -skip '^TestPromisedNamesStay$$'
	CGO_ENABLED=1 $(SUMMED) serasi/node/tests/integration -- -race $(TESTFLAGS) -parallel 6 -skip '$(SWEEPS)|^TestHistories$$'

## prove-deaths: kill whole nodes at every crash point, and search for leaks. Too slow for -race;
## node/handoff's own crash tests run with it.
prove-deaths: export PROOF = 1
prove-deaths:
	$(SUMMED) serasi/node/tests/integration -- $(TESTFLAGS) -parallel 4 -run '$(SWEEPS)'
	$(SUMMED) $(LEAKS) -- $(TESTFLAGS)

## prove-histories: whole random histories with five, three and one voter, side by side
SEEDS ?= 980024787 4 5
prove-histories:
	SEED='$(SEEDS)' $(SUMMED) serasi/node/tests/integration -- $(TESTFLAGS) -run '^TestHistories$$'

## prove-repairs: repairs in the middle of outages, in the ledger alone and at whole nodes; and damage to each block of the ledger's files
SCHEDULES ?= 10000
REPAIRS   ?= $(shell seq 1 10)
prove-repairs:
	$(IN_MEMORY) $(SUMMED) serasi/replication -- $(TESTFLAGS) -timeout 3h -run '^(TestRepairsOverlapWithFaults|TestNoDamage.*)$$' \
	  -args -schedules $(SCHEDULES) -every-damage
	REPAIRS='$(REPAIRS)' $(IN_MEMORY) $(SUMMED) serasi/node/tests/integration -- $(TESTFLAGS) -run '^TestHistories$$'

## prove-disks: random damage to one file of a whole node, and to the pages of node.db alone
CELLS ?= 1000
prove-disks:
	$(IN_MEMORY) $(SUMMED) serasi/node/tests/integration -- $(TESTFLAGS) -run '^TestTheDamageMatrix$$' -args -disk-cells $(CELLS)
	$(IN_MEMORY) $(SUMMED) serasi/node/store -- $(TESTFLAGS) -run '^TestNoDamageToTheFileIsSilent$$' -args -damages $(CELLS)

## prove-losses: drawn losses, restored by the printed words alone; and a power cut on each island of 41 balai
LOSSES ?= 200
prove-losses:
	$(IN_MEMORY) $(SUMMED) serasi/cmd/serasi -- $(TESTFLAGS) -run '^TestDrawnLosses$$' -args -losses $(LOSSES)
	$(IN_MEMORY) $(SUMMED) serasi/node/tests/integration -- $(TESTFLAGS) -timeout 2h -run '^TestEachIslandLosesItsPower$$' -args -whole-country

## prove-year: compare every report of a simulated year with what happened, for each of YEAR_SEEDS at
## the small size and for each of FULL_SEEDS at the size of the largest balai
YEAR_SEEDS ?= $(shell seq 1 19)
FULL_SEEDS ?= 20
prove-year:
	$(if $(YEAR_SEEDS),YEAR_SEEDS='$(YEAR_SEEDS)' $(IN_MEMORY) $(SUMMED) $(YEAR) -- $(TESTFLAGS))
	$(if $(FULL_SEEDS),YEAR_SEEDS='$(FULL_SEEDS)' YEAR_SIZE=full $(IN_MEMORY) $(SUMMED) $(YEAR) -- $(TESTFLAGS))

## prove-doors: all cases of the browser, command-line and package tests. One package runs at a time,
## because each starts many processes.
prove-doors: export PROOF = 1
prove-doors:
	@$(SUMMED) '$(DOORS)' -- $(TESTFLAGS) -p 1; code=$$?; $(UNTRIED); $(CRASHES); exit $$code

## prove-guide: type the operator's guide on the Debian package, under systemd and behind routers.
## It needs root, and a folder from debootstrap in DEBIAN_TREE. PROOF=1 loses every machine and person.
prove-guide: bin/$(SUM)-$(SUM_VER)
	$(MAKE) -s dist ARCHES=amd64 LAPTOPS=
	@DIST=$(CURDIR)/bin/dist $(SUMMED) serasi/node/tests/browser -- $(TESTFLAGS) -run '^TestTheGuideOnThePackage$$'; code=$$?; $(UNTRIED); exit $$code

DAYS ?= 2026-12-31T23:50+07:00 2028-02-29
prove-days:
	@set -e; for day in $(DAYS); do echo "as on $$day:"; \
	  $(GO) run ./cmd/otherday $$day env $(SUMMED) "$(QUICK)" -- $(TESTFLAGS) -p 4; done
	@echo "the demo on a Sunday that begins a month:"
	$(GO) run ./cmd/otherday 2027-08-01 env $(SUMMED) serasi/cmd/serasi -- $(TESTFLAGS) -run '^TestDemoIsABalaiAtWork$$'

prove-packages: bin/nfpm-$(NFPM_VER)
	$(MAKE) -s dist ARCHES=amd64
	@set -e; again=$$(mktemp -d); trap 'rm -rf "$$again"' EXIT; umask 077; \
	git clone -q . "$$again/serasi"; mkdir "$$again/serasi/bin"; cp bin/nfpm-* "$$again/serasi/bin/"; \
	TZ=Asia/Jayapura $(MAKE) -s -C "$$again/serasi" dist ARCHES=amd64 >/dev/null; \
	cmp bin/dist/SHA256SUMS "$$again/serasi/bin/dist/SHA256SUMS"; echo 'two builds are the same to the byte'

## screenshots: the pictures of the README's tour and of the handbook, made by the pages themselves; needs fonts-roboto-unhinted
screenshots: build
	PROGRAM=$(abspath $(PROGRAM)) SCREENSHOTS=$(CURDIR)/deploy/screenshots $(GO) test -count 1 -timeout 10m -run TestScreenshots serasi/node/tests/browser

## parts: every component of the pages with an example, in bin/parts/index.html
parts:
	mkdir -p bin/parts
	PARTS=$(CURDIR)/bin/parts $(GO) test -count 1 -run TestGallery serasi/node/web/ui

## axe: every page and state, in each language, theme and width, by axe-core
axe:
	AXE=1 $(GO) test -count 1 -timeout 60m -parallel 4 -run 'TestEveryPage' serasi/node/tests/browser

## bench: the headline figures of deploy/guide/reference/performance.md, with real fsync
bench: build
	$(PROGRAM) bench ledger
	$(PROGRAM) bench cases
	$(PROGRAM) bench search

## bench-peers: the same page's comparisons with etcd, PostgreSQL and restic. PEERS=-h lists the flags.
.PHONY: bench-peers
bench-peers: build
	$(GO) build -o bin/sidebyside ./cmd/sidebyside
	bin/sidebyside -serasi $(PROGRAM) $(PEERS)

build:
	$(GO) build -ldflags '$(LDFLAGS)' -o $(PROGRAM) ./cmd/serasi

## install: the program for everybody on this machine
PREFIX ?= /usr/local
install: build
	install -D -m 0755 $(PROGRAM) $(DESTDIR)$(PREFIX)/bin/serasi

## release: a branch from which go install brings the program, with MODULE=HOST/PATH, the
## address of the repository; main keeps its short module path
release:
	deploy/release.sh $(MODULE) $(TAG)

## lint: the rules of .golangci.yml, and limits for new code; the linter is built once into bin/
NEW_RULES := .ci/golangci-new.yml
lint: bin/$(LINT)-$(LINT_VER)
	bin/$(LINT)-$(LINT_VER) run ./...
	bin/$(LINT)-$(LINT_VER) run --config $(NEW_RULES) --new-from-rev $$(git log -1 --diff-filter=A --format=%H -- $(NEW_RULES)) ./...
	$(GO) run ./cmd/firsterror $$(git log -1 --diff-filter=A --format=%H -- cmd/firsterror/rule.go)

linter: bin/$(LINT)-$(LINT_VER)
bin/$(LINT)-$(LINT_VER):
	mkdir -p bin
	$(INSTALL) github.com/golangci/golangci-lint/v2/cmd/golangci-lint@$(LINT_VER)
	mv bin/$(LINT) $@

## histories: random histories of five nodes in virtual time, for HISTORY of real time. SEED=N runs
## one plan, and REPLAY=FILE one that was printed
HISTORY ?= 1h
histories:
	HISTORY=$(HISTORY) REPLAY=$(abspath $(REPLAY)) $(GO) test -count 1 -timeout 25h -v -run '^TestHistories$$' ./node/tests/integration

## mutants: disable each guard in turn, and list those that no test of their package misses.
## MUTANTS='-sample 100' draws a sample; go doc ./cmd/mutants says what a guard is.
GUARDED ?= ./node/access ./node/casework/standing ./node/handoff/... ./node/tracing ./node/keeping ./replication/ledger
.PHONY: mutants
mutants:
	@mkdir -p bin
	@$(GO) run ./cmd/mutants $(MUTANTS) $(GUARDED) >bin/mutants.new; code=$$?; \
	mv bin/mutants.new bin/mutants.txt; grep -v '^caught' bin/mutants.txt; exit $$code

## fuzz: every fuzz target for FUZZTIME each; a package is linked once for all its targets
FUZZTIME ?= 10s
fuzz:
	@set -e; for pkg in $$($(GO) list ./...); do \
	  dir=.$${pkg#$$($(GO) list -m)}; \
	  grep -qs '^func Fuzz' $$dir/*_test.go || continue; \
	  $(GO) test -c -vet=off -ldflags=-s -fuzz . -o bin/fuzz.test $$pkg; \
	  targets=$$(bin/fuzz.test -test.list '^Fuzz'); \
	  for f in $$targets; do \
	    echo "fuzz $$pkg $$f"; \
	    (cd $$dir && "$(CURDIR)/bin/fuzz.test" -test.run '^$$' -test.fuzz "^$$f\$$" -test.fuzztime $(FUZZTIME) \
	      -test.fuzzcachedir "$$($(GO) env GOCACHE)/fuzz/$$pkg"); \
	  done; done

## golden: keep a folder that this program wrote, which every later one must open, and the
## names of the promised packages, which every later one must have
golden: build
	$(GO) test -count 1 -run '^TestFolderOfEachRelease$$' ./cmd/serasi -release $$(git rev-parse --short=8 HEAD)=$(abspath $(PROGRAM))
	$(GO) test -count 1 -run '^TestPromisedNamesStay$$' ./node/nodetest/release -release $$(git rev-parse --short=8 HEAD)

## generate: write generated code anew
generate:
	$(GO) generate ./...

## fresh: fail if generated code is not what the generators write
fresh: generate
	git diff --exit-code -- '*.pb.go' '*_templ.go' node/web/static node/web/assets_gen.go node/web/handbook node/README.md deploy/guide

## vuln: known vulnerabilities in what is called, where the database can be reached.
## It is built first: go run hides its exit code, which tells findings from faults.
VULN_VER := v1.1.4
vuln:
	@$(INSTALL) golang.org/x/vuln/cmd/govulncheck@$(VULN_VER) || { echo "vulnerability scan skipped: its program cannot be fetched here"; exit 0; }; \
	bin/govulncheck ./...; code=$$?; [ $$code -ne 3 ] || exit 1; \
	[ $$code -eq 0 ] || echo "vulnerability scan skipped: its database cannot be reached here"

clean:
	rm -rf bin

## dist: what operators install, in bin/dist: stripped binaries, Debian packages, SBOM, checksums.
## RELEASE is the text that officers sign. Two builds of one commit by one version of Go are
## the same to the byte.
## LAPTOPS are the systems for which the federation officers get serasi-officer.
ARCHES      ?= amd64 arm64
LAPTOPS     ?= windows-amd64 darwin-arm64 darwin-amd64
EPOCH       := $(shell git log -1 --format=%ct 2>/dev/null || echo 0)
DEB_VERSION  = $(shell sh deploy/debian/version)
DEB_NAME     = serasi_$(VERSION)
dist: bin/nfpm-$(NFPM_VER)
	rm -rf bin/dist && mkdir -p bin/dist
	@printf 'SERASI release 1\nversion %s\ncommit %s\nmade %s\ngo %s\n' '$(VERSION)' "$$(git rev-parse HEAD)" '$(MADE)' "$$($(GO) env GOVERSION)" >bin/dist/RELEASE
	@set -e; for arch in $(ARCHES); do \
	  GOOS=linux GOARCH=$$arch GOAMD64=v1 GOARM64=v8.0 $(GO) build -buildvcs=false -ldflags '$(LDFLAGS) -X main.installed=yes -buildid=' -o bin/dist/serasi-linux-$$arch ./cmd/serasi; \
	  ARCH=$$arch DEB_VERSION=$(DEB_VERSION) SOURCE_DATE_EPOCH=$(EPOCH) sh deploy/debian/pack bin/nfpm-$(NFPM_VER) bin/dist/$(DEB_NAME)_$$arch.deb; \
	  echo build linux/$$arch $$(wc -c <bin/dist/$(DEB_NAME)_$$arch.deb) \
	    $$(sha256sum bin/dist/$(DEB_NAME)_$$arch.deb bin/dist/serasi-linux-$$arch | cut -c-64) >>bin/dist/RELEASE; \
	done
	@set -e; for laptop in $(LAPTOPS); do \
	  export GOOS=$${laptop%-*} GOARCH=$${laptop#*-} GOAMD64=v1 GOARM64=v8.0; \
	  $(GO) build -buildvcs=false -ldflags '-s -w -X main.version=$(VERSION) -buildid=' \
	    -o bin/dist/serasi-officer-$$laptop$$($(GO) env GOEXE) ./cmd/serasi-officer; \
	done
	$(GO) run -buildvcs=false ./cmd/serasi version --sbom >bin/dist/serasi.cdx.json
	cd bin/dist && sha256sum * >SHA256SUMS
	@cat bin/dist/SHA256SUMS

nfpm: bin/nfpm-$(NFPM_VER)
bin/nfpm-$(NFPM_VER):
	mkdir -p bin
	$(INSTALL) github.com/goreleaser/nfpm/v2/cmd/nfpm@$(NFPM_VER)
	mv bin/nfpm $@
