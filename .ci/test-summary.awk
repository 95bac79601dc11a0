# Sums up the output of go test -json for .ci/test, and writes what the tests lacked into the file `skips`.
function field(name,    rest) {
	rest = substr($0, index($0, "\"" name "\":\"") + length(name) + 4)
	return substr(rest, 1, index(rest, "\"") - 1)
}

/"Action":"(pass|fail)".*"Test":/ { tests++ }
/"Action":"fail"/ {
	code = 1
	failed += /"Test":/
	print "failed: " field("Package") (/"Test":/ ? " " field("Test") : "")
}
/a long test: LONG=1 runs it/ { long++ }
/the browser crashed, and was started again/ { crashes++ }
# A script logs its conditional skip even if it does not skip.
!/\] skip / && match($0, /not tried, for want of [^:("\\]*(\([^)"]*\))?/) {
	missing = substr($0, RSTART, RLENGTH)
	sub(/not tried, for want of /, "", missing)
	if (!seen[missing]++) {
		reasons = reasons (reasons ? "; " : "") missing
		print "tests that need " missing >>skips
	}
}
END {
	print ""
	if (reasons)
		print "Skipped for want of: " reasons
	printf "%s: %d tests in %d s", (code ? "FAILED" : "PASSED"), tests, seconds
	if (failed)
		printf ", of which %d failed", failed
	if (crashes)
		printf "; browsers restarted after a crash: %d", crashes
	print ""
	if (target == "test") {
		printf "make gate adds %d long tests (sweeps, long stories, the upgrade from the previous release), ", long
		print "the operator's guide on the Debian package, and the race detector."
	}
	exit code
}
