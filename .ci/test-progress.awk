# Says from the output of go test -json how far .ci/test is. `all` is the number of packages, if that is known.
/"Action":"run"/ { started++ }
/"Action":"pass".*"Test":/ { tests++ }
/"Action":"(pass|fail|skip)"/ && !/"Test":/ { packages++ }
END {
	printf "   after %d s: ", seconds
	if (!started)
		print "compiling the first test programs; later runs reuse them"
	else if (all)
		printf "%d of %d packages are done, and %d tests have passed\n", packages, all, tests
	else
		printf "%d tests have passed\n", tests
}
