# On a fresh Debian 12 or 13, after `apt-get install git make`, two commands are enough: make run, make test. Both can be run
# again at any time.
PRESET ?= release
PREFIX ?= /usr/local
# Only the target `build` shows the messages of jobs.sh, so that a warning about memory appears once.
JOBS   ?= $(shell scripts/jobs.sh 2>/dev/null)
BUILD  := build/$(PRESET)
SANITIZED := $(filter asan fuzz tsan,$(PRESET))

# Configuring prints something only if it fails.
configure = out=$$(cmake --preset $(1) 2>&1) || { echo "$$out"; exit 1; }

.DEFAULT_GOAL := help
.PHONY: help run build test install cost e2e oldest chart gitops node suites bench docs site lint tidy syntax format asan tsan fuzz soak image package release arm64 reproducible sbom clean

help: ## This list
	@awk -F ':.*## ' '/^[a-z0-9]+:.*## /{printf "  make %-14s %s\n", $$1, $$2}' $(MAKEFILE_LIST)

run: ## Set up, build, serve on https://127.0.0.1:8443 and show four decisions; Ctrl-C stops it (DEMO='--policy FILE --mode audit --once')
	@scripts/setup.sh build run
	@test -x $(BUILD)/tempo-admission || echo "The first build takes six to nine minutes on two cores; later runs compile only what has changed."
	@$(MAKE) --no-print-directory build TARGETS=tempo-admission
	@scripts/run-demo.sh $(BUILD)/tempo-admission $(DEMO)

build: ## Build the program and its tests (PRESET=dev for a debug build)
	@$(call configure,$(PRESET))
	@cmake --build --preset $(PRESET) -j $(if $(filter file,$(origin JOBS)),$(shell scripts/jobs.sh),$(JOBS)) $(if $(TARGETS),--target $(TARGETS))

test: ## Set up, build, run every test that needs no cluster
	@scripts/setup.sh build test
	@$(MAKE) --no-print-directory build
	@ctest --preset $(PRESET) -j $$(($(JOBS) + 1)) --no-tests=error --output-junit results.xml # some wait

keep_owner = scripts/keep-owner.sh $(BUILD)
install: ## Set up, build, and install the program, its manual page and completions in DESTDIR, below PREFIX (/usr/local)
	@$(keep_owner) scripts/setup.sh build run
	@$(keep_owner) $(MAKE) --no-print-directory build TARGETS=tempo-admission
	@DESTDIR='$(DESTDIR)' $(keep_owner) cmake --install $(BUILD) --prefix '$(PREFIX)' --strip

e2e: ## The program against a real API server, Helm and Prometheus (minutes; needs micromamba)
	@scripts/setup.sh build e2e
	@$(MAKE) --no-print-directory build TARGETS=tempo-admission
	@tests/e2e/run.sh $(BUILD)/tempo-admission

oldest: ## Installation and enforcement on the oldest Kubernetes that the chart accepts (needs micromamba)
	@scripts/setup.sh build e2e
	@$(MAKE) --no-print-directory build TARGETS=tempo-admission
	@tests/e2e/oldest-kubernetes.sh $(BUILD)/tempo-admission

CHARTS := charts/tempo-admission charts/tempo-tenants
helm_docs = scripts/go-tool.sh helm-docs --sort-values-order file --log-level warning --chart-search-root
chart: ## The charts' unit tests (helm-unittest), and whether their READMEs are what helm-docs writes
	@scripts/setup.sh chart
	@scripts/go-tool.sh helm-unittest --strict $(CHARTS)
	@for chart in $(CHARTS); do $(helm_docs) $$chart --dry-run | diff $$chart/README.md - \
		|| { echo "chart: $$chart/README.md is out of date; run make docs"; exit 1; }; done

gitops: ## The chart with Helm 3 and 4, Argo CD, Flux and cert-manager, in a cluster with controllers and kwok's nodes
	@scripts/setup.sh build e2e
	@$(MAKE) --no-print-directory build TARGETS=tempo-admission
	@tests/gitops/run.sh $(BUILD)/tempo-admission

suites: ## Third-party suites: JSON, JSON Patch and YAML corpora, TLS scanners, slow clients (npm, Debian, PyPI)
	@scripts/setup.sh build test suites site
	@$(MAKE) --no-print-directory build TARGETS=tempo-admission
	@tests/suites/run.sh $(BUILD)/tempo-admission

COST_SECONDS ?= 60
if_counted = tests/budgets/with_counted_compiler.sh $(BUILD)/tempo-admission
cost: ## Count the instructions of a review of every costly shape: none above the bound; look for others for COST_SECONDS (60)
	@scripts/setup.sh build test
	@$(MAKE) --no-print-directory build TARGETS='pure_path counted_reviews counted_reviews_planted tempo-admission'
	@$(if_counted) tests/budgets/instruction_shapes.py $(BUILD)/bench/pure_path/pure_path
	@tests/budgets/fix_ratio.py $(BUILD)/tempo-admission
	@$(if_counted) tests/budgets/cost_fuzzer.py $(BUILD) $(COST_SECONDS)

bench: ## Measure the pure path, and load over TLS next to the limit server and OPA (BENCH_RUNS=1 BENCH_SECONDS=1: minutes)
	@scripts/setup.sh build bench e2e
	@tests/e2e/tools.sh
	@scripts/conda-tools.sh $(abspath build/opa) opa=1.17
	@$(MAKE) --no-print-directory build PRESET=bench
	@bench/run.py build/bench
	@bench/beside_opa.py build/bench build/opa/bin/opa
	@bench/unrelated.py build/bench/tempo-admission
	@bench/scan.py build/bench/tempo-admission
	@bench/provision.py build/bench/tempo-admission
	@bench/burst.py build/bench/tempo-admission
	@bench/releases.py build/bench/tempo-admission
	@bench/worst_case.py build/bench/tempo-admission

docs: ## Write what is generated from the sources: the lists of findings and flags, the manifests' webhooks, the chart's schema and README
	@scripts/setup.sh build chart
	@$(MAKE) --no-print-directory build TARGETS=tempo-admission
	@scripts/docs.py $(BUILD)/tempo-admission
	@$(helm_docs) charts

site: ## Build the manual into a site with search, in build/site/html (SOURCE_URL=https://.../blob/main links to the sources)
	@scripts/setup.sh site
	@.venv/bin/python scripts/site/build.py --source-url='$(SOURCE_URL)' --site-url='$(SITE_URL)'
	@echo "To read it, run: python3 -m http.server --bind 127.0.0.1 --directory build/site/html"

lint: ## clang-format, shellcheck, actionlint; clang-tidy, ruff and mypy on new files (clang-tidy skips what has passed or was released; FULL=1: nothing; CHANGED=1: all but your edits)
	@scripts/setup.sh build test lint
	@$(call configure,lint)
	@.venv/bin/python tests/architecture/tidy_test.py --quiet
	@JOBS=$(JOBS) scripts/lint.sh build/lint $(if $(FULL),--full,$(if $(CHANGED),--changed))

tidy: ## clang-tidy on all of src/ (ALL=1: the tests too)
	@scripts/setup.sh build test lint
	@$(call configure,lint)
	@JOBS=$(JOBS) scripts/lint.sh build/lint $(if $(ALL),--all,--shipped)

syntax: ## Whether this system's compiler and libraries accept the sources and tests, without building them
	@scripts/setup.sh build run
	@$(MAKE) --no-print-directory build PRESET=ci TARGETS=write_commit
	@jq -r '.[] | "cd \(.directory | @sh) && \(.command) -fsyntax-only"' build/ci/compile_commands.json > build/ci/syntax-commands
	@xargs --arg-file=build/ci/syntax-commands --delimiter='\n' -n 1 -P $(JOBS) sh -c
	@echo "syntax: $$(wc -l < build/ci/syntax-commands) translation units pass"

format: ## Format the sources with clang-format
	@scripts/setup.sh lint
	@git ls-files '*.cpp' '*.hpp' | xargs clang-format-19 -i

ASAN ?= asan
asan: ## Every test under AddressSanitizer and UBSan
	@scripts/setup.sh build test lint
	@$(MAKE) --no-print-directory build PRESET=$(ASAN)
	@SEEDS='2 3' ctest --preset $(ASAN) -j $(JOBS) --no-tests=error

tsan: ## The tests of the libraries with threads under ThreadSanitizer
	@scripts/setup.sh build test lint
	@$(MAKE) --no-print-directory build PRESET=tsan TARGETS='server_test app_test tempo-admission'
	@ctest --preset tsan -j $(JOBS) --no-tests=error -L '^(server|app)$$'

FUZZ_SECONDS ?= 600
fuzz: ## Every fuzzer for FUZZ_SECONDS (600), and the proof that each finds a planted bug
	@scripts/setup.sh build test lint
	@$(MAKE) --no-print-directory build PRESET=fuzz TARGETS=fuzzers
	@JOBS=$(JOBS) scripts/fuzz.sh build/fuzz $(FUZZ_SECONDS)

SOAK_SECONDS ?= 1800
soak: ## Mixed traffic, reloads and garbage for SOAK_SECONDS (1800): correct answers, flat memory (also with PRESET=tsan)
	@scripts/setup.sh build test $(if $(SANITIZED),lint)
	@$(MAKE) --no-print-directory build TARGETS=tempo-admission
	@.venv/bin/python tests/soak/soak.py $(BUILD)/tempo-admission $(SOAK_SECONDS) $(if $(SANITIZED),--sanitized)

image: ## The container image, without a daemon or a registry; starts it and requests a decision (needs root)
	@scripts/image.sh

node: image ## The install page under a quota, scans, an outage and provisioning on a real kubelet, in a virtual machine (needs root and micromamba)
	@scripts/setup.sh e2e node
	@tests/node/run.sh

package: ## A tarball with its libraries beside it, and a .deb, in build/package; tests both, and make install, outside the checkout
	@scripts/setup.sh build package
	@$(MAKE) --no-print-directory build TARGETS=tempo-admission
	@scripts/package.sh $(BUILD)/tempo-admission build/package
	@python3 tests/package/package_test.py build/package
	@PRESET=$(PRESET) python3 tests/package/installed_test.py build/package

release: image package sbom ## A release's steps against a registry on loopback; installs from what they made (needs root)
	@scripts/setup.sh e2e release
	@tests/e2e/tools.sh
	@TEMPO_ADMISSION_BINARY=$(abspath $(BUILD))/tempo-admission /usr/bin/python3 -m pytest tests/release

arm64: ## The same packages for arm64: cross-compiled, tested under qemu-user (needs root)
	@scripts/setup.sh build package arm64
	@JOBS=$(JOBS) scripts/package-arm64.sh

reproducible: ## Build twice, in different directories, umasks and times, and compare the bytes
	@scripts/setup.sh build reproducible
	@JOBS=$(JOBS) scripts/reproducible.sh

sbom: ## Write the bill of materials of the built program (CycloneDX) to build/
	@scripts/setup.sh build package
	@$(MAKE) --no-print-directory build TARGETS=tempo-admission
	@scripts/sbom.py $(BUILD)/tempo-admission > build/sbom.cdx.json
	@echo "build/sbom.cdx.json"

clean: ## Remove everything that was built
	@rm -rf build .venv
