package folder

import (
	"crypto/sha256"
	"errors"
	"io"
	"os"
)

// ProgramDigest is the SHA-256 of the program that runs, also after an upgrade has replaced its file.
// It stands for the program's rules where a number for them could be forgotten when they change.
func ProgramDigest() ([]byte, error) {
	program, err := os.Open("/proc/self/exe")
	if err != nil {
		return nil, err
	}
	sum := sha256.New()
	_, err = io.Copy(sum, program)
	return sum.Sum(nil), errors.Join(err, program.Close())
}
