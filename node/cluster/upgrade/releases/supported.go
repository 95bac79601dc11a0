package releases

// oldestSupported is the first release with which this one exchanges cases.
var oldestSupported = number{1, 1}

// MustUpgrade reports whether a program that reports this version is too old to exchange cases with this one.
// It is false for a version that names no release.
func MustUpgrade(version string) bool {
	reported, _, isNumbered := parse(version)
	return isNumbered && reported.compare(oldestSupported) < 0
}
