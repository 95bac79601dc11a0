// Package archive has one guard of each kind, and one condition that is none.
package archive

import "errors"

var errDenied = errors.New("denied")

func checkRole(role string) (string, error) {
	if role == "" || role == "admin" {
		return "", errDenied
	}
	return role, nil
}

func mayRead(role string, open bool) bool { return role == "worker" && open }

func count(role string, files []bool) (n int, err error) {
	if _, err := checkRole(role); err != nil {
		return 0, err
	}
	for _, secret := range files {
		if secret {
			continue
		}
		n++
	}
	return n, nil
}
