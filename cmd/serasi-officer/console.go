package main

import (
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"io"
	"os"
	"strings"

	"golang.org/x/term"

	"serasi/node/domain/input/textfile"
)

// console asks and tells in plain text, which every terminal of Windows and macOS shows alike.
type console struct {
	language       string
	stdin          *bufio.Reader
	stdout, stderr io.Writer
	keyboard       *os.File // stdin, if it is a terminal
	yes            bool
}

func (c *console) pick(indonesian, english string) string {
	if c.language == "en" {
		return english
	}
	return indonesian
}

func (c *console) tell(format string, args ...any) {
	_, _ = fmt.Fprintf(c.stderr, format+"\n", args...)
}

func (c *console) facts(_ any, pairs ...string) error {
	for i := 0; i+1 < len(pairs); i += 2 {
		if pairs[i+1] == "" {
			continue
		}
		if _, err := fmt.Fprintf(c.stdout, "%-8s%s\n", pairs[i], pairs[i+1]); err != nil {
			return err
		}
	}
	return nil
}

func (c *console) ask(flag, question string) (string, error) {
	_, _ = fmt.Fprintf(c.stderr, "%s: ", question)
	line, _ := c.stdin.ReadString('\n') // the end of the input is an empty answer
	line = strings.TrimRight(line, "\r\n")
	if line == "" {
		return "", badInput("--"+flag, errors.New(c.pick("wajib diisi", "is needed")))
	}
	return line, nil
}

func (c *console) need(value *string, flag, question string) error {
	if *value != "" {
		return nil
	}
	line, err := c.ask(flag, question)
	*value = strings.Trim(line, ` "`) // Windows quotes the path of a file that is dragged into the window
	return err
}

func (c *console) secret(file, flag, question string) ([]byte, error) {
	if file != "" && file != "-" {
		content, err := os.ReadFile(file)
		if err != nil {
			return nil, badInput("--"+flag, err)
		}
		return content, nil
	}
	if c.keyboard == nil {
		line, err := c.ask(flag, question)
		return []byte(line), err
	}
	_, _ = fmt.Fprintf(c.stderr, "%s: ", question)
	defer c.tell("")
	return term.ReadPassword(int(c.keyboard.Fd()))
}

func (c *console) newSecret(file, flag, question string) ([]byte, error) {
	first, err := c.secret(file, flag, question)
	if err != nil {
		return nil, err
	}
	secret, err := textfile.Secret(first)
	if err != nil {
		return nil, badInput("--"+flag, err)
	}
	if file != "" || c.keyboard == nil {
		return secret, nil
	}
	again, err := c.secret("", flag, c.pick("Sekali lagi", "Once more"))
	if err == nil && !bytes.Equal(first, again) {
		return nil, badInput("--"+flag, errors.New(c.pick("kedua ketikan berbeda", "the two are not alike")))
	}
	return secret, err
}

func (c *console) confirm(word, question string) error {
	if c.yes {
		return nil
	}
	line, err := c.ask("yes", fmt.Sprintf(c.pick("%s Ketik %s untuk melanjutkan", "%s Type %s to go on"), question, word))
	if err == nil && !strings.EqualFold(strings.TrimSpace(line), word) {
		return errors.New(c.pick("tidak jadi; tidak ada yang ditandatangani", "stopped; nothing was signed"))
	}
	return err
}
