//go:build race

package wait

// slowed is how many times as long as usual this program takes at least.
const slowed = 3

const raceDetector = true
