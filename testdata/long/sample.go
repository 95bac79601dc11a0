package long

import (
	"crypto/sha256"
	"encoding/binary"
)

// Whole reports whether a sweep should try every combination, as under PROOF=1. Otherwise it tries a sample.
func Whole() bool { return isProof() }

// InSample reports whether a sweep should try a combination: under PROOF=1 each, and otherwise one in so many.
func InSample(key string, oneIn uint32) bool { return Whole() || Drawn(key, oneIn) }

// Drawn is true for one key in so many. The key must name the combination, and hold no date, id or position. Then
// each run draws the same sample, and a new combination moves no other into it or out of it.
func Drawn(key string, oneIn uint32) bool {
	sum := sha256.Sum256([]byte(key))
	return binary.BigEndian.Uint32(sum[:])%oneIn == 0
}
