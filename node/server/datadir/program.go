package datadir

import (
	"errors"
	"hash/crc32"
	"io"
	"os"
)

// ProgramDigest is a 64-bit checksum of the program that runs, also after an upgrade has replaced its file.
// It stands for the program's rules where a number for them could be forgotten when they change.
// It need not resist forgery, and SHA-256 would add half a second to each start on an old processor.
func ProgramDigest() ([]byte, error) {
	program, err := os.Open("/proc/self/exe")
	if err != nil {
		return nil, err
	}
	first, second := crc32.NewIEEE(), crc32.New(crc32.MakeTable(crc32.Castagnoli))
	_, err = io.Copy(io.MultiWriter(first, second), program)
	return second.Sum(first.Sum(nil)), errors.Join(err, program.Close())
}
