package floortest_test

import "slices"

// cliDir holds the packages of the command line.
const cliDir = "cmd/serasi/internal/"

// commandsWith lists what every package of commands may import, and more.
func commandsWith(more ...string) []string {
	for _, shared := range []string{"buildinfo", "cli", "exit", "files", "format", "poll", "terminal"} {
		more = append(more, cliDir+shared)
	}
	return append(more, "node", "node/client")
}

// commandPackages lists the packages that build on the command line's framework.
func commandPackages() (all []string) {
	for pkg, imports := range floors {
		if slices.Contains(imports, cliDir+"cli") {
			all = append(all, pkg)
		}
	}
	slices.Sort(all)
	return all
}
