# Sums up the output of go test -json: one line for what was skipped, and one total.
/"Action":"(pass|fail|skip)".*"Test":/ {
	tests++
	failed += /"Action":"fail"/
	skipped += /"Action":"skip"/
}
/"Action":"fail"/ && !/"Test":/ { packages++ }
/the browser crashed, and was started again/ { crashes++ }
match($0, /not tried, for want of [^:("\\]*(\([^)"]*\))?/) {
	missing = substr($0, RSTART, RLENGTH)
	sub(/not tried, for want of /, "", missing)
	if (!seen[missing]++)
		reasons = reasons (reasons ? "; " : ", for want of: ") missing
}
END {
	printf "\nSkipped: %d%s. %d long tests are left to make gate\n", skipped, reasons, split(long, names, "|")
	printf "%s: %d tests", (code ? "FAILED" : "PASSED"), tests - skipped
	if (packages)
		printf ", of which %d failed; failing packages: %d", failed, packages
	if (crashes)
		printf "; browsers restarted after a crash: %d", crashes
	print ""
	exit code
}
