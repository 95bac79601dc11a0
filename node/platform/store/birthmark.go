package store

import (
	"fmt"

	"golang.org/x/sys/unix"
)

// Birthmark returns what tells this folder from every copy of it: when the file that
// locks it was made, and its number. Neither can be set, and nothing rewrites that
// file.
func (db *DB) Birthmark() (string, error) {
	var s unix.Statx_t
	if err := unix.Statx(int(db.lock.Fd()), "", unix.AT_EMPTY_PATH, unix.STATX_INO|unix.STATX_BTIME, &s); err != nil {
		return "", fmt.Errorf("store: %w", err)
	}
	return fmt.Sprintf("%d %d.%09d", s.Ino, s.Btime.Sec, s.Btime.Nsec), nil
}

func (db *DB) birthmarkOf() string {
	ask := db.cfg.Birthmark
	if ask == nil {
		ask = db.Birthmark
	}
	mark, _ := ask() // without it, a copy counts as the original
	return mark
}
