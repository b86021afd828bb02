// Where `check --fix` only changes the format of an overrides file, Tempo must hold the same values
// before and after.
package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"reflect"
	"slices"

	yaml2 "go.yaml.in/yaml/v2"
)

const (
	withBothFormats = "2.10"
	fewestFixes     = 100 // else the comparison proves nothing
)

// compareFixes returns how many recorded files were rewritten, and how many of them differ.
func compareFixes(program string) (texts, differences int, err error) {
	fields, err := readFormats(recorded)
	if err != nil {
		return 0, 0, err
	}
	folder, err := os.MkdirTemp("", "fixes")
	if err != nil {
		return 0, 0, err
	}
	defer os.RemoveAll(folder)
	before, err := writeAccepted(folder)
	if err != nil {
		return 0, 0, err
	}
	files, err := fixFormats(program, before)
	if err != nil {
		return 0, 0, err
	}
	model := newTempo(withBothFormats, fields[withBothFormats])
	for _, file := range files {
		if err := model.holdsTheSame(before[file], file); err != nil {
			differences++
			fmt.Printf("--- %q\n  %v\n", before[file], err)
		}
	}
	if len(files) < fewestFixes {
		err = fmt.Errorf("only %d files were rewritten", len(files))
	}
	return len(files), differences, err
}

// writeAccepted returns the texts by the names of their files.
func writeAccepted(folder string) (map[string]string, error) {
	texts := map[string]string{}
	write := func(line []byte) error {
		var one struct {
			Yaml  string
			Tempo map[string]string
		}
		if err := json.Unmarshal(line, &one); err != nil || one.Tempo[withBothFormats] != "accept" {
			return err
		}
		file := filepath.Join(folder, fmt.Sprintf("%d.yaml", len(texts)))
		texts[file] = one.Yaml
		return os.WriteFile(file, []byte(one.Yaml), 0o600)
	}
	return texts, errors.Join(readLines(filepath.Join(recorded, "cases.jsonl.gz"), write),
		readLines(filepath.Join(recorded, "generated.jsonl.gz"), write))
}

// fixFormats fixes the files whose only edit is that of the flat format, and returns their names.
func fixFormats(program string, texts map[string]string) (files []string, err error) {
	check := []string{"check", "--format", "json", "--tempo-version", withBothFormats, "--overrides"}
	command := exec.Command(program, check...)
	for file := range texts {
		command.Args = append(command.Args, file)
	}
	output, _ := command.Output() // some have errors
	var report struct {
		Results []struct {
			File     string
			Allowed  bool
			Findings []struct {
				Code  string
				Edits []any
			}
		}
	}
	if err := json.Unmarshal(output, &report); err != nil {
		return nil, err
	}
	for _, result := range report.Results {
		var fixable []string
		for _, finding := range result.Findings {
			if len(finding.Edits) > 0 {
				fixable = append(fixable, finding.Code)
			}
		}
		if result.Allowed && slices.Equal(fixable, []string{"overrides/legacy-deprecated"}) {
			files = append(files, result.File)
		}
	}
	// Some recorded files have an outage that --fix cannot repair, such as a rate without a burst.
	fix := []string{"--fix", "--fail-on", "error"}
	return files, exec.Command(program, slices.Concat(check, files, fix)...).Run()
}

func (t tempo) holdsTheSame(text, fixedFile string) error {
	fixed, readErr := os.ReadFile(fixedFile)
	before, beforeErr := t.decode([]byte(text))
	after, afterErr := t.decode(fixed)
	if err := errors.Join(readErr, beforeErr, afterErr); err != nil {
		return err
	}
	if after.Type().Elem().Elem() != t.scoped || after.Len() != before.Len() {
		return fmt.Errorf("became %q", fixed)
	}
	var faults []error
	for _, tenant := range before.MapKeys() {
		flat := map[string]string{}
		eachValue(before.MapIndex(tenant).Elem(), "", func(path, _, value string) { flat[path] = value })
		eachValue(after.MapIndex(tenant).Elem(), "", func(path, name, value string) {
			old, isKnown := flat[path]
			if !isKnown {
				old = flat[name]
			}
			if old != value {
				faults = append(faults, fmt.Errorf("%s of %s was %q and is %q", path, tenant, old, value))
			}
		})
	}
	return errors.Join(faults...)
}

// eachValue visits the fields of a struct and of its sections; a path is joined by "_".
func eachValue(block reflect.Value, prefix string, visit func(path, name, value string)) {
	for i := range block.NumField() {
		name := block.Type().Field(i).Tag.Get("yaml")
		if block.Field(i).Kind() == reflect.Struct {
			eachValue(block.Field(i), prefix+name+"_", visit)
			continue
		}
		value, _ := yaml2.Marshal(block.Field(i).Interface())
		visit(prefix+name, name, string(value))
	}
}
