//go:build !linux

package demo

import (
	"os/exec"
	"time"
)

func startWithSlack(cmd *exec.Cmd, _ time.Duration) error { return cmd.Start() }
